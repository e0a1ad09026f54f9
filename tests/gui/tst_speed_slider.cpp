#include "gui/base/words.h"
#include "gui/time/speed_slider.h"

#include <QSignalSpy>
#include <QStyleOptionSlider>
#include <QTest>

#include <cmath>

using namespace flotilla;

class TestSpeedSlider : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void reachesFromAThousandthToAsFastAsItCan()
    {
        SpeedSlider slider;
        slider.setValue(slider.minimum());
        QCOMPARE(slider.speed(), 0.001);
        slider.setValue(slider.maximum());
        QVERIFY(std::isinf(slider.speed()));
    }

    void beginsAtAFiftieth()
    {
        const SpeedSlider slider;
        QCOMPARE(slider.speed(), 0.02);
    }

    void goesALittleFasterAndALittleSlower()
    {
        const SpeedSlider slider;
        for (int i = slider.value(); i <= slider.value() + 4; ++i) {
            const double factor = SpeedSlider::speedAt(i) / SpeedSlider::speedAt(i - 1);
            QVERIFY2(factor > 1.1 && factor < 1.51, qPrintable(QString::number(i)));
        }
        QCOMPARE(SpeedSlider::speedAt(slider.maximum() - 2), 1.0);
    }

    void everySpeedHasItsPlace()
    {
        const SpeedSlider slider;
        for (int i = slider.minimum(); i <= slider.maximum(); ++i)
            QCOMPARE(SpeedSlider::placeOf(SpeedSlider::speedAt(i)), i);
    }

    /// What the program shows must not come back as the user's wish.
    void tellsOnlyWhatTheUserChose()
    {
        SpeedSlider slider;
        QSignalSpy chosen(&slider, &SpeedSlider::speedChosen);
        slider.setSpeed(1);
        QCOMPARE(chosen.size(), 0);
        QTest::keyClick(&slider, Qt::Key_Right);
        QCOMPARE(chosen.size(), 1);
        QCOMPARE(chosen.front().front().toDouble(), 10.0);
    }

    void aClickGoesToItsPlace()
    {
        SpeedSlider slider;
        slider.resize(104, 30);
        QStyleOptionSlider option;
        option.initFrom(&slider);
        option.maximum = slider.maximum();
        option.sliderPosition = slider.value();
        const QPoint notch =
            slider.style()
                ->subControlRect(QStyle::CC_Slider, &option, QStyle::SC_SliderHandle, &slider)
                .center();
        for (const int aside : {-3, 0, 3}) {
            QTest::mouseClick(&slider, Qt::LeftButton, {}, {slider.width() - 2, notch.y()});
            QVERIFY(std::isinf(slider.speed()));
            QTest::mouseClick(&slider, Qt::LeftButton, {}, notch + QPoint(aside, aside));
            QCOMPARE(slider.speed(), 0.02);
        }
    }

    void saysSpeedsAsPeopleDo()
    {
        QCOMPARE(speedWords(0.02), QStringLiteral("1/50"));
        QCOMPARE(speedWords(0.001), QStringLiteral("1/1000"));
        QCOMPARE(speedWords(5), QStringLiteral("5 ×"));
    }
};

QTEST_MAIN(TestSpeedSlider)
#include "tst_speed_slider.moc"

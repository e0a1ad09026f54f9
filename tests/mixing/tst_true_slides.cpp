#include "mixing/every_run.h"
#include "picture/ink_sheet.h"
#include "picture/slide_referee.h"
#include "picture/slides/slide_painter.h"

#include <QPainter>

#include <algorithm>

using namespace flotilla;

/// The slides of runs that mix all features, and of all lessons.
class TestTrueSlides : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void eachStepHasOneTruePage()
    {
        int pages = 0;
        int moved = 0;
        int replayed = 0;
        mixing::forEveryRun(40, [&](const mixing::PlayedRun &run) {
            const Deck deck{{{run.engine.timeline(), run.engine.violations()}}};
            const std::vector<Slide> slides = slidesOf(deck);
            if (slides.size() > Deck::kMostPages)
                return QString();
            if (slides.size() != run.engine.timeline().story().stepCount())
                return QStringLiteral("the number of pages is not that of the steps");
            test::SlideReferee referee(deck, 0, run.setup, run.engine.recording());
            const QString fault = referee.faultIn(slides);
            pages += static_cast<int>(slides.size());
            moved += referee.movedPages;
            replayed += referee.replayedPages;
            return fault;
        });
        qInfo("%d pages, %d moved on, %d replayed", pages, moved, replayed);
        QVERIFY(moved > pages / 5 && replayed > pages * 3 / 4);
    }

    /// Members and clients come and go in these runs.
    void allPagesLookAlike()
    {
        int withValues = 0;
        int withoutValues = 0;
        mixing::forEveryRun(8, [&](const mixing::PlayedRun &run) {
            const Deck deck{{{run.engine.timeline(), run.engine.violations()}}};
            const std::vector<Slide> slides = slidesOf(deck);
            if (slides.empty())
                return QString();
            SlidePainter painter(deck, slides);
            const Look first = lookOf(painter, 0);
            ++(first.hasValues ? withValues : withoutValues);
            for (std::size_t page = slides.size() - 1; page > 0; page = page * 2 / 3)
                if (lookOf(painter, page) != first)
                    return QStringLiteral("page %1 differs from page 1").arg(page + 1);
            return QString();
        });
        QVERIFY(withValues > 3 && withoutValues > 3);
    }

private:
    struct Look {
        QRectF circle;
        QRectF firstRow;
        qreal labelSize = 0;
        qreal rowSize = 0;
        bool hasValues = false;

        bool operator==(const Look &) const = default;
    };

    static Look lookOf(SlidePainter &slides, std::size_t page)
    {
        InkSheet sheet;
        QPainter painter(&sheet);
        slides.paint(painter, page);
        const StageLayout layout = slides.layoutOf(page);
        return {layout.circle.rect, layout.table.row(Names::serverId(0)), layout.em,
                layout.table.type,
                std::ranges::contains(sheet.recorder.inks, QStringLiteral("Values"), &Ink::text)};
    }
};

QTEST_MAIN(TestTrueSlides)
#include "tst_true_slides.moc"

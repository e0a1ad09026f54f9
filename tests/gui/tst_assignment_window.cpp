#include "gui/practice_desk.h"
#include "practice/coursework.h"
#include "practice/grading/grading.h"

#include <QDir>
#include <QFile>
#include <QFileDialog>
#include <QLineEdit>
#include <QMessageBox>

using namespace flotilla;
using namespace flotilla::practice;
using namespace flotilla::test;

/// An assignment in the window, from the teacher's file to the teacher's grades.
class TestAssignmentWindow : public QObject {
    Q_OBJECT

    static void typeName(PracticeDesk &desk, const QString &name)
    {
        QVERIFY(desk.shown("nameEdit") != nullptr && desk.shown("nameEdit")->hasFocus());
        desk.shown<QLineEdit>("nameEdit")->setText(name);
        desk.press(Qt::Key_Return);
        QTRY_VERIFY(desk.shown("taskList") != nullptr);
    }

private Q_SLOTS:
    void theHandInGetsTheMarksThatTheStudentSaw()
    {
        const QTemporaryDir folder;
        QFile file(folder.filePath(QStringLiteral("week 3.assignment")));
        const QByteArray text = "assignment \"Week 3\"\r\nquestions electable count=2\r\n"
                                "puzzle split-vote\r\n";
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(text) > 0 && file.flush());
        const auto assignment = Assignment::load(file.fileName());
        QVERIFY(assignment);
        const QString name = QStringLiteral("=Ada <b>李</b>");
        const std::vector<Task> tasks = assignment->tasksForStudent(name);
        const auto questionAt = [&](std::size_t place) {
            const auto &task = std::get<QuestionTask>(tasks[place].content);
            return makeQuestion(task.kind, task.grade, task.seed);
        };

        PracticeDesk desk(file.fileName());
        desk.click("leadButton");
        QCOMPARE(desk.tone(), QStringLiteral("wrong")); // without a name
        QCOMPARE(desk.faults(QStringLiteral("name")), QStringList());
        desk.shown("nameEdit")->setFocus();
        typeName(desk, name);
        desk.click("leadButton");
        desk.choose(questionAt(0), questionAt(0).right);
        desk.click("leadButton");
        desk.click("leadButton");

        desk.click("leadButton"); // the second task, first without any server
        desk.click("noneButton");
        desk.click("leadButton");
        QCOMPARE(desk.tone(), QStringLiteral("wrong"));
        desk.choose(questionAt(1), questionAt(1).right);
        desk.click("leadButton");
        QCOMPARE(desk.tone(), QStringLiteral("right"));
        desk.click("leadButton");

        desk.click("leadButton");
        while (desk.shown("hintButton") != nullptr && !QTest::currentTestFailed()) {
            desk.click("hintButton");
            QTRY_COMPARE(desk.text("watchButton"), QStringLiteral("Play this move"));
            desk.click("watchButton");
        }
        desk.click("homeButton");
        QVERIFY(desk.text("exerciseText").contains(u"All tasks are done"));
        desk.click("homeButton");

        Q_EMIT desk.window().opener().fileNamed(file.fileName());
        typeName(desk, name.toUpper());
        QVERIFY(desk.text("exerciseText").contains(u"All tasks are done"));
        desk.click("handInButton");
        auto *dialog = desk.window().findChild<QFileDialog *>();
        QVERIFY(dialog != nullptr && QDir(folder.path()).mkdir(QStringLiteral("in")));
        Q_EMIT dialog->fileSelected(folder.filePath(QStringLiteral("in/ada.txt")));
        dialog->close();
        QCOMPARE(desk.tone(), QStringLiteral("right"));
        QCOMPARE(desk.faults(QStringLiteral("tasks")), QStringList());

        const auto graded = *gradeHandIns(*assignment, folder.filePath(QStringLiteral("in")));
        QCOMPARE(graded.size(), std::size_t{1});
        QCOMPARE(graded[0].marks.size(), std::size_t{3});
        QVERIFY(graded[0].marks[0].isRight && graded[0].marks[2].isRight);
        QVERIFY(graded[0].marks[1].isAnswered && !graded[0].marks[1].isRight);
        QCOMPARE(graded[0].marks[2].hints, 4);
        QCOMPARE(totalPoints(graded[0].marks), 1);
    }

    void ownMaterialAndPredictionsCount()
    {
        const QTemporaryDir folder;
        QFile file(folder.filePath(QStringLiteral("own.assignment")));
        const QByteArray text =
            "assignment \"Own\"\nhints off\n"
            "situation electable points=2\na: 1 2\nb: 1\nc: 1 2\nend\n"
            "lesson points=3\ncluster 3\nsay \"One\"\nask \"Is S1 up?\" whether S1 up=on\n"
            "say \"Two\"\nend\n"
            "puzzle\ncluster 3\ngoal leader\nend\n";
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(text) > 0 && file.flush());
        const auto assignment = Assignment::load(file.fileName());
        QVERIFY(assignment);
        const Question &question = *std::get<SituationTask>(assignment->tasks[0].content).question;

        PracticeDesk desk(file.fileName());
        desk.shown("nameEdit")->setFocus();
        typeName(desk, QStringLiteral("Ada"));
        desk.click("leadButton");
        desk.choose(question, question.right);
        desk.click("leadButton");
        desk.click("leadButton");

        desk.click("leadButton");
        const auto yes = [&] {
            const QWidget *box = desk.shown("questionBox");
            auto *button = box != nullptr ? box->findChild<QAbstractButton *>() : nullptr;
            return button != nullptr && button->isEnabled() ? button : nullptr;
        };
        QTRY_VERIFY_WITH_TIMEOUT(yes() != nullptr, 20'000);
        yes()->click();
        desk.click("nextButton");
        QTRY_COMPARE_WITH_TIMEOUT(desk.text("nextButton"), QStringLiteral("Go back"), 20'000);
        desk.click("nextButton");
        QTRY_VERIFY(desk.shown("taskList") != nullptr);
        QVERIFY(desk.text("exerciseText").contains(u"points: 5 of 6"));

        desk.click("leadButton");
        QVERIFY(desk.shown("undoButton") != nullptr && desk.shown("hintButton") == nullptr);
    }

    void anAnswerThatIsNotStoredIsToldAlsoOnClosing()
    {
        PracticeDesk desk;
        QVERIFY(blockWork());
        const auto assignment = Assignment::read({}, "assignment \"A\"\nquestions electable\n");
        Coursework(*assignment, QStringLiteral("Ada")).answer(0, QStringLiteral("S1"), false);
        const auto answerBox = [&](QMessageBox::StandardButton button) {
            QTRY_VERIFY(qobject_cast<QMessageBox *>(QApplication::activeModalWidget()) != nullptr);
            auto *box = qobject_cast<QMessageBox *>(QApplication::activeModalWidget());
            QVERIFY2(box->text().contains(u"only in memory"), qPrintable(box->text()));
            box->button(button)->click();
        };
        answerBox(QMessageBox::Ok);
        QVERIFY(!desk.window().close());
        answerBox(QMessageBox::Retry);
        answerBox(QMessageBox::Cancel);
        QVERIFY(!desk.window().close());
        QVERIFY(QFile::remove(KeptWork::folder()));
        answerBox(QMessageBox::Retry);
        QTRY_VERIFY(!desk.window().isVisible());
        QCOMPARE(KeptWork().items(QStringLiteral("assignments/")).size(), 1);
    }
};

QTEST_MAIN(TestAssignmentWindow)
#include "tst_assignment_window.moc"

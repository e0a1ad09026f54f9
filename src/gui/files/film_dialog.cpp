#include "gui/files/film_dialog.h"

#include "gui/widgets/growing.h"
#include "ui_film_dialog.h"

#include <QComboBox>
#include <QLocale>
#include <QPushButton>
#include <QSpinBox>

#include <algorithm>
#include <utility>

namespace flotilla {

FilmDialog::FilmDialog(std::function<Film()> now, QWidget *parent)
    : QDialog(parent), m_ui(std::make_unique<Ui::FilmDialog>()), m_now(std::move(now))
{
    m_ui->setupUi(this);
    const Film whole = m_now();
    m_ui->fromBox->useSeconds();
    m_ui->toBox->useSeconds();
    m_ui->toBox->show(whole.to - Instant{});
    m_ui->paceBox->setValue(whole.pace);
    m_ui->widthBox->setValue(whole.size.width());
    m_ui->heightBox->setValue(whole.size.height());
    for (FigureBox *box : findChildren<FigureBox *>()) {
        connect(box, &QDoubleSpinBox::valueChanged, this, &FilmDialog::advise);
        connect(box, &FigureBox::editingFinished, this, &FilmDialog::advise);
        connect(box, &FigureBox::refused, this, &FilmDialog::advise);
    }
    for (QSpinBox *box : {m_ui->widthBox, m_ui->heightBox, m_ui->framesBox})
        connect(box, &QSpinBox::valueChanged, this, &FilmDialog::advise);
    m_ui->buttons->button(QDialogButtonBox::Save)->setText(tr("Export…"));
    m_ui->buttons->button(QDialogButtonBox::Save)->setDefault(true);
    connect(m_ui->buttons, &QDialogButtonBox::accepted, this, [this] {
        if (applyFiguresIn(this))
            Q_EMIT wished(film(), m_ui->kindBox->currentIndex() == 0);
    });
    connect(m_ui->buttons, &QDialogButtonBox::rejected, this, &QDialog::close);
    advise();
}

FilmDialog::~FilmDialog() = default;

void FilmDialog::offerFrames(bool offers)
{
    m_ui->kindBox->setEnabled(offers); // GIF is chosen at first
}

Film FilmDialog::film() const
{
    Film film = m_now();
    const Instant end = film.to;
    film.from = Instant{} + m_ui->fromBox->duration();
    film.to = std::min(Instant{} + m_ui->toBox->duration(), end);
    film.pace = m_ui->paceBox->value();
    film.framesPerSecond = m_ui->framesBox->value();
    film.size = {m_ui->widthBox->value(), m_ui->heightBox->value()};
    return film;
}

/// How long it gets, or why it can't be made.
void FilmDialog::advise()
{
    const Film wish = film();
    const auto whyNot = wish.whyNot();
    const int frames = wish.frames();
    const QString refusal = refusalIn(this);
    m_ui->advice->setText(
        !refusal.isEmpty() ? QStringLiteral("⚠ ") + refusal
        : whyNot           ? QString::fromStdString(whyNot->message)
        : frames == 1
            ? tr("Only one frame: choose a longer time range, or let the run continue first")
            : tr("%1 frames, plays for %2 s")
                  .arg(QLocale().toString(frames),
                       QLocale().toString(double(frames) / wish.framesPerSecond, 'f', 1)));
    m_ui->buttons->button(QDialogButtonBox::Save)->setEnabled(!whyNot);
    growToText(this);
}

} // namespace flotilla

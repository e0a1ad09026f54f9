#include "app/serve/client_advice.h"

#include <QRegularExpression>

#include <array>

namespace flotilla {

namespace {

QRegularExpression wholeLineRegex(const std::string &pattern)
{
    return QRegularExpression(QRegularExpression::anchoredPattern(QString::fromStdString(pattern)),
                              QRegularExpression::CaseInsensitiveOption);
}

} // namespace

std::string ClientAdvice::adviceFor(const std::string &text)
{
    struct AdviceRule {
        QRegularExpression pattern;
        const char *advice;
    };
    static const std::array<AdviceRule, 5> kAdviceRules{{
        {wholeLineRegex(
             R"((crash|kill|stop|start|restart|isolate|heal|pause|resume|powerfail|timeout))"
             R"(( (the )?(leader|all|(s|n|node ?|server ?)?\d+))+|status|commits|logs|heal)"),
         "A client cannot control or inspect the servers. Type that line into flotilla-cli serve, "
         "or use the window."},
        {wholeLineRegex(R"((del|delete|rm|remove|unset) \S+)"),
         R"(The store cannot delete a key. To empty its value, write: put KEY "")"},
        {wholeLineRegex(R"(--?[a-z][\w-]*(=\S*)?|help)"),
         "See flotilla-cli client --help; for answers in JSON, pipe your lines into flotilla-cli "
         "serve."},
        {wholeLineRegex("quit|exit"),
         "To leave, end the input with Ctrl+D, or with Ctrl+Z on Windows."},
        {wholeLineRegex(R"(send (\S+|".*"))"),
         R"(The client sends each whole line, so leave out the word "send".)"},
    }};
    const QString line = QString::fromStdString(text).simplified();
    for (const AdviceRule &rule : kAdviceRules)
        if (rule.pattern.match(line).hasMatch())
            return m_givenAdvice.insert(rule.advice).second ? rule.advice : "";
    return {};
}

} // namespace flotilla

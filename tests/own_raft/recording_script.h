#pragma once

#include "model/text/trace_lines.h"
#include "own_raft/diagnose.h"
#include "own_raft/finding_words.h"
#include "own_raft/recording/recording_reader.h"

#include <QByteArray>
#include <QByteArrayList>

#include <algorithm>
#include <array>
#include <cstdint>
#include <string>

namespace flotilla {

/// Returns the diagnosis of the first test in a recording, or the error as the id of a finding.
inline Diagnosis diagnosisOf(const std::string &text)
{
    TextLines lines(text);
    const auto recordings = readRecordings(lines, "run.raft");
    Diagnosis unread;
    if (!recordings)
        unread.findings.emplace_back().id = recordings.error().message;
    return recordings ? diagnose(recordings->front()) : unread;
}

/// Returns the findings as in "safety one-vote, hint flood".
inline QByteArray kindsAndIds(const Diagnosis &diagnosis)
{
    constexpr std::array<const char *, 4> kKinds{"safety ", "progress ", "setup ", "hint "};
    QByteArrayList all;
    for (const RecordedFinding &finding : diagnosis.findings) {
        const std::string words = kKinds.at(static_cast<std::size_t>(finding.kind)) + finding.id;
        if (!all.contains(words.c_str()))
            all << QByteArray::fromStdString(words);
    }
    return all.join(", ");
}

/// Writes a recording of three servers. In its JSON, ' stands for ".
class RecordingScript {
public:
    RecordingScript()
    {
        add("{'schema':'flotilla-raft/1','test':'Test','servers':3}");
        for (int server = 0; server < 3; ++server)
            make(server, "'term':0,'vote':-1,'snap':0,'applied':0,'log':[1,[]]");
    }

    void add(std::string json)
    {
        std::ranges::replace(json, '\'', '"');
        text += json + '\n';
    }
    void line(const std::string &event, int server, const std::string &fields = {})
    {
        micros += 10;
        add("{'ev':'" + event + "','n':" + std::to_string(server) + ",'t':" + std::to_string(micros)
            + (fields.empty() ? "" : ",") + fields + '}');
    }
    void make(int server, const std::string &state)
    {
        line("make", server, "'role':'Follower','commit':0," + state);
    }
    void wait(std::int64_t millis) { micros += millis * 1000; }
    /// Sends a request, which is lost unless exchange() goes on with it. Returns its type and content.
    std::string call(int from, int to, const std::string &type, const std::string &fields)
    {
        std::string request =
            "'type':'" + type + "','msg':{'from':" + std::to_string(from) + ',' + fields + '}';
        line("call", from,
             "'id':" + std::to_string(++calls) + ",'to':" + std::to_string(to) + ',' + request);
        return request;
    }
    /// state: what the handler changes.
    void exchange(int from, int to, const std::string &type, const std::string &fields,
                  int replyTerm, bool yes, const std::string &state = {})
    {
        const std::string reply =
            "'reply':{'term':" + std::to_string(replyTerm) + ",'yes':" + (yes ? "true}" : "false}");
        const std::string request = call(from, to, type, fields);
        line("got", to, request + ',' + reply + (state.empty() ? "" : ",") + state);
        line("back", from, "'id':" + std::to_string(calls) + ',' + reply);
    }
    /// Starts an election with an empty log, and returns the fields of its request.
    std::string stand(int server, int term)
    {
        const std::string inTerm = "'term':" + std::to_string(term);
        line("st", server, inTerm + ",'role':'Candidate','vote':" + std::to_string(server));
        return inTerm + ",'lastIndex':0,'lastTerm':0";
    }
    void elect(int server, int term, std::int64_t afterMillis = 300)
    {
        wait(afterMillis);
        const std::string request = stand(server, term);
        for (const int other : {(server + 1) % 3, (server + 2) % 3})
            exchange(server, other, "RequestVote", request, term, true,
                     "'role':'Follower','term':" + std::to_string(term)
                         + ",'vote':" + std::to_string(server));
        line("st", server, "'role':'Leader'");
    }
    /// Returns the fields of an AppendEntries of term 1, whose entries are all of that term.
    static std::string append(int prevIndex, int count, int commit)
    {
        return "'term':1,'prevIndex':" + std::to_string(prevIndex)
               + ",'prevTerm':" + (prevIndex > 0 ? "1" : "0") + ",'count':" + std::to_string(count)
               + ",'commit':" + std::to_string(commit);
    }
    static std::string entries(int count)
    {
        std::string all = "'log':[1,[";
        for (int index = 0; index < count; ++index)
            all += index == 0 ? "[1,'x']" : ",[1,'x']";
        return all + "]]";
    }
    /// S0 leads term 1, and S0 and S1 have these entries.
    void replicate(int count)
    {
        elect(0, 1);
        line("st", 0, entries(count));
        exchange(0, 1, "AppendEntries", append(0, count, 0), 1, true, entries(count));
    }
    /// S0 sends the same AppendEntries every 100 ms.
    void heartbeats(int count, int to, const std::string &fields, int replyTerm = 1,
                    bool yes = true)
    {
        for (int beat = 0; beat < count; ++beat) {
            wait(100);
            exchange(0, to, "AppendEntries", fields, replyTerm, yes);
        }
    }
    void end(bool hasFailed, const std::string &output = {})
    {
        add("{'ev':'end','t':" + std::to_string(micros)
            + ",'failed':" + (hasFailed ? "true" : "false") + ",'output':'" + output + "'}");
    }

    [[nodiscard]] QByteArray found() const { return kindsAndIds(diagnosisOf(text)); }
    /// Returns the worst finding with its details.
    [[nodiscard]] QByteArray words() const
    {
        const Diagnosis diagnosis = diagnosisOf(text);
        if (diagnosis.findings.empty())
            return {};
        std::string all = compilerStyleFindingLine(diagnosis.findings.front());
        for (const FindingDetail &detail : diagnosis.findings.front().details)
            all += '\n' + detail.text;
        return QByteArray::fromStdString(all);
    }

    /// Returns the chain of a failed test, a link per line, and then its verdict.
    [[nodiscard]] QByteArray chain() const
    {
        const FailureChain failure = diagnosisOf(text).failure.value_or(FailureChain{});
        std::string all;
        for (const FindingDetail &link : failure.causalSteps)
            all += link.text + '\n';
        return QByteArray::fromStdString(all + causeHeadingWords(failure));
    }

    std::string text;
    std::int64_t micros = 0;
    int calls = 0;
};

} // namespace flotilla

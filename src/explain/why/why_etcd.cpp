#include "explain/message_words.h"
#include "explain/why/why_teller.h"
#include "model/text/phrases.h"

namespace flotilla {

void WhyTeller::requestOfEtcd(At at, const Passage &passage, std::size_t leadsTo)
{
    const Message &message = *passage.message;
    const auto *request = std::get_if<ClientRequest>(&message.body);
    const auto *reply = std::get_if<ClientReply>(&message.body);
    const auto tell = [&](const Phrase &why, const std::string &what) {
        add(at, message.from, why.arg(name(message.from), name(message.to), what), "", leadsTo,
            {passage.id});
    };
    if (request != nullptr && isReadIndex(message))
        tell(phrase("Why", "%1 has a read to answer, and asked %2 for its commit index. %1 answers "
                           "once it has applied all entries up to there"),
             {});
    else if (request != nullptr && message.from.isServer())
        tell(phrase("Why", "%1 is not the leader, so it forwarded %3 to %2, which it follows"),
             commandWords(request->command));
    else if (request != nullptr)
        tell(phrase("Why", "%1 sent %3 to %2. Every etcd member takes requests, and a follower "
                           "forwards them to its leader"),
             commandWords(request->command));
    else if (isReadIndex(message))
        tell(phrase("Why", "%1 made sure that it still leads, and sent its commit index %3 to %2"),
             reply->value);
    else if (reply->outcome == Outcome::Ok)
        tell(phrase("Why", "%1 answered %2 after it had applied the entries that the request "
                           "needs. The result is %3"),
             commandWords(reply->value));
    else
        tell(phrase("Why", "%1 answered %2 with an error: %3"), reply->value);
}

} // namespace flotilla

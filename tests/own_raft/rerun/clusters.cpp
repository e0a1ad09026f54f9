// Records one cluster for each word of CLUSTERS. In a "wrong" cluster, a server's term decreases.
// Then the program prints "ready", and reads the file INPUT, which may be a pipe.

#include "flotilla_recorder.h"

#include <fstream>
#include <iostream>
#include <sstream>
#include <string>

int main()
{
    std::istringstream words(flotilla::recorder::environment("CLUSTERS"));
    for (std::string word; words >> word;) {
        flotilla::Seen now;
        flotilla::Watched first;
        flotilla::Watched second;
        first.watch(0, 2, [&] { return now; });
        second.watch(1, 2, [] { return flotilla::Seen(); });
        for (const long term : {2, word == "wrong" ? 1 : 3}) {
            const flotilla::Section section(first);
            now.term = term;
        }
    }
    std::cout << "ready\n" << std::flush;
    std::ifstream(flotilla::recorder::environment("INPUT")).get();
}

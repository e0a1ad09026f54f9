#pragma once

#include <cstddef>
#include <deque>
#include <memory>
#include <utility>
#include <vector>

namespace flotilla {

/// A FIFO queue that is cheap to copy, because copies share their full blocks of items. This
/// matters because each checkpoint of a run copies the commands that are queued at its clients.
template <typename Item>
class SharedQueue {
public:
    [[nodiscard]] std::size_t size() const
    {
        return m_fullBlocks.size() * kBlockSize + m_partlyFilledBlock.size()
               - m_takenFromOldestBlock;
    }
    [[nodiscard]] bool empty() const { return size() == 0; }

    void push(Item item)
    {
        m_partlyFilledBlock.push_back(std::move(item));
        if (m_partlyFilledBlock.size() == kBlockSize)
            m_fullBlocks.push_back(
                std::make_shared<const Block>(std::exchange(m_partlyFilledBlock, {})));
    }

    /// Removes and returns the oldest item. The queue must not be empty.
    [[nodiscard]] Item take()
    {
        Item item = (m_fullBlocks.empty() ? m_partlyFilledBlock
                                          : *m_fullBlocks.front())[m_takenFromOldestBlock++];
        if (m_takenFromOldestBlock == kBlockSize) {
            m_fullBlocks.pop_front();
            m_takenFromOldestBlock = 0;
        } else if (empty()) {
            m_partlyFilledBlock.clear();
            m_takenFromOldestBlock = 0;
        }
        return item;
    }

private:
    using Block = std::vector<Item>;
    static constexpr std::size_t kBlockSize = 256;

    std::deque<std::shared_ptr<const Block>> m_fullBlocks;
    Block m_partlyFilledBlock;
    std::size_t m_takenFromOldestBlock = 0;
};

} // namespace flotilla

#pragma once

#include <bit>
#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

namespace flotilla::search {

/// A hash table in one array. A Slot has a member `key`: any 64 bits except 0, which marks a free slot.
template <typename Slot>
class FlatHashTable {
public:
    /// Returns nullptr if the key is unknown.
    [[nodiscard]] const Slot *find(std::uint64_t key) const
    {
        const Slot &slot = m_slots[findSlotIndex(key)];
        return slot.key == key ? &slot : nullptr;
    }
    /// Returns false, and changes nothing, if the key is known.
    bool insert(const Slot &slot)
    {
        if (wouldGrowWith(1))
            grow();
        Slot &place = m_slots[findSlotIndex(slot.key)];
        if (place.key == slot.key)
            return false;
        place = slot;
        ++m_keyCount;
        return true;
    }
    /// Starts to load the memory that find() and insert() will read.
    void prefetch([[maybe_unused]] std::uint64_t key) const
    {
#ifdef __GNUC__
        __builtin_prefetch(&m_slots[homeIndexOf(key)]);
#endif
    }
    /// True if so many more keys make it allocate twice its bytes.
    [[nodiscard]] bool wouldGrowWith(std::size_t extraKeys) const
    {
        return m_keyCount + extraKeys > m_slots.size() / 5 * 4;
    }
    [[nodiscard]] std::size_t bytes() const
    {
        return m_slots.size() * sizeof(Slot);
    }

private:
    static constexpr std::size_t kInitialSlotCount = 256;

    [[nodiscard]] std::size_t homeIndexOf(std::uint64_t key) const
    {
        return static_cast<std::size_t>(key * 0x9e3779b97f4a7c15ULL >> m_hashShift);
    }
    [[nodiscard]] std::size_t findSlotIndex(std::uint64_t key) const
    {
        std::size_t place = homeIndexOf(key);
        while (m_slots[place].key != key && m_slots[place].key != 0)
            place = (place + 1) & (m_slots.size() - 1);
        return place;
    }
    void grow()
    {
        const auto old = std::exchange(m_slots, std::vector<Slot>(m_slots.size() * 2));
        --m_hashShift;
        for (const Slot &slot : old)
            if (slot.key != 0)
                m_slots[findSlotIndex(slot.key)] = slot;
    }

    std::vector<Slot> m_slots = std::vector<Slot>(kInitialSlotCount);
    int m_hashShift = 64 - std::countr_zero(kInitialSlotCount);
    std::size_t m_keyCount = 0;
};

/// The slot of a table that gives numbers to things.
struct IdSlot {
    std::uint64_t key = 0;
    std::uint32_t id = 0;
};

/// Whether a call may add to the tables. Several threads can make calls with TableAccess::Read at once.
enum class TableAccess { Read, Write };

} // namespace flotilla::search

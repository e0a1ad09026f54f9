#pragma once

#include <bit>
#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

namespace flotilla::search {

/// An open-addressing hash table with linear probing. `Slot` must have a 64-bit member `key`. The
/// key 0 is reserved, and marks a free slot.
template <typename Slot>
class FlatHashTable {
public:
    /// Returns nullptr if the key is unknown.
    [[nodiscard]] const Slot *find(std::uint64_t key) const
    {
        const Slot &slot = m_slots[findSlotIndex(key)];
        return slot.key == key ? &slot : nullptr;
    }
    /// Inserts `slot`. Returns false, and keeps the existing slot, if the key is already present.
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
    /// Prefetches the first slot that find() and insert() read for `key`, if the compiler can.
    void prefetch([[maybe_unused]] std::uint64_t key) const
    {
#ifdef __GNUC__
        __builtin_prefetch(&m_slots[homeIndexOf(key)]);
#endif
    }
    /// True if inserting `extraKeys` new keys would make the table allocate an array of twice the
    /// size.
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

/// A FlatHashTable slot that maps a key to an id.
struct IdSlot {
    std::uint64_t key = 0;
    std::uint32_t id = 0;
};

/// Whether a call may add to the search's tables. Several threads may make calls with
/// TableAccess::Read at the same time, as long as no thread writes.
enum class TableAccess { Read, Write };

} // namespace flotilla::search

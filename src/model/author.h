#pragma once

namespace flotilla {

/// Who has caused an action. This affects how the story tells the action, but not what the servers
/// do. So traces and recorded runs omit it.
enum class Author { Script, Lesson, User, Autopilot };

} // namespace flotilla

#pragma once

namespace flotilla {

/// The source of an action. Only the story depends on it, so traces and recorded runs omit it.
enum class Author { Script, Lesson, User, Autopilot };

} // namespace flotilla

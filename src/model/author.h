#pragma once

namespace flotilla {

/// Where an action comes from. Only the story depends on it, so traces and records leave it out.
enum class Author { Script, Lesson, User, Autopilot };

} // namespace flotilla

// Keeps unused memory from adding to the server's resident size, which docs/limits.md bounds.
#pragma once

namespace tempo_admission::app {

// Call it once, before the workers start.
void bound_retained_memory();

// Returns the free pages of every thread's heap to the system. Any thread may call it. Whoever
// allocates next pays for new pages, so it is too costly for every review.
void release_free_pages();

}  // namespace tempo_admission::app

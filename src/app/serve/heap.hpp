// Returns unused heap memory to the system, to keep the server's resident size within the bound in
// docs/limits.md.
#pragma once

namespace tempo_admission::app {

// Tunes malloc so that it retains little freed memory. Call this once, before the workers start.
void bound_retained_memory();

// Returns the free pages of every thread's heap to the system. Thread-safe. Later allocations must
// fault in new pages, so this is too costly to call after every review.
void release_free_pages();

}  // namespace tempo_admission::app

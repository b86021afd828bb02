#include "app/serve/heap.hpp"

#include <malloc.h>
#include <sys/prctl.h>

namespace tempo_admission::app {

void bound_retained_memory() {
  // By default, glibc keeps freed blocks of up to 32 MiB in its heaps. With fixed thresholds
  // (mallopt(3)), large blocks are returned to the system, while typical reviews still reuse pages.
  ::mallopt(M_MMAP_THRESHOLD, 1 << 20);
  ::mallopt(M_TRIM_THRESHOLD, 8 << 20);
  // On a node with transparent huge pages, the first bytes of each large body could take 2 MiB.
  ::prctl(PR_SET_THP_DISABLE, 1UL, 0UL, 0UL, 0UL);
}

// free() shrinks a heap only from the top, so one live block pins all free pages below it.
void release_free_pages() {
  ::malloc_trim(0);
}

}  // namespace tempo_admission::app

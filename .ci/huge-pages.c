// Keeps the heap of Node.js 20 in huge pages, which saves about a fifth of the tests' processor time on a virtual machine.
//
// V8 maps each block of its heap at a random address, and a virtual machine is slow to translate so many addresses.
// This library hands out those blocks from one region. `.ci/run` preloads it; the product never does, and no test needs it.
#define _GNU_SOURCE
#include <errno.h>
#include <pthread.h>
#include <stdbool.h>
#include <stdint.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <unistd.h>

#define BLOCK_SIZE (256UL << 10)
#define REGION_SIZE (4UL << 30)

// V8 asks for almost two blocks, and then unmaps all but one aligned block.
#define REQUEST_SIZE (2 * BLOCK_SIZE - 4096)

static char *region_start, *region_end, *first_unused;

// Each free block begins with the address of the next.
static void **first_free;

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;

// Other programs inherit the library too. They get no region, so all their calls go to the system.
__attribute__((constructor)) static void reserve_region(void) {
  if (strcmp(program_invocation_short_name, "node") != 0) return;
  char *mapped = mmap(NULL, REGION_SIZE, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
  if (mapped == MAP_FAILED) return;
  madvise(mapped, REGION_SIZE, MADV_HUGEPAGE);
  madvise(mapped, REGION_SIZE, MADV_DONTFORK);
  region_start = mapped;
  region_end = mapped + REGION_SIZE;
  first_unused = mapped + BLOCK_SIZE - (uintptr_t)mapped % BLOCK_SIZE;
}

static bool is_in_region(char *address) { return address >= region_start && address < region_end; }

// Returns a block of zeros, or NULL if the region is full.
static void *take_block(void) {
  void *block = NULL;
  pthread_mutex_lock(&lock);
  if (first_free) {
    block = first_free;
    first_free = *first_free;
    memset(block, 0, BLOCK_SIZE);
  } else if (is_in_region(first_unused + REQUEST_SIZE)) {
    block = first_unused;
    first_unused += BLOCK_SIZE;
  }
  pthread_mutex_unlock(&lock);
  return block;
}

static void free_block(void **block) {
  pthread_mutex_lock(&lock);
  *block = first_free;
  first_free = block;
  pthread_mutex_unlock(&lock);
}

void *mmap64(void *address, size_t size, int protection, int flags, int file, off64_t offset) {
  bool is_fixed = flags & MAP_FIXED;
  if (is_fixed && is_in_region(address)) return memset(address, 0, size);
  bool is_for_block = region_start && size == REQUEST_SIZE && protection == PROT_NONE && file == -1 && !is_fixed;
  void *block = is_for_block ? take_block() : NULL;
  return block ? block : mmap(address, size, protection, flags, file, offset);
}

// These three calls would split a huge page, so the system gets them only for other addresses.

int munmap(void *address, size_t size) {
  if (!is_in_region(address)) return syscall(SYS_munmap, address, size);
  if (size == BLOCK_SIZE) free_block(address);
  return 0;
}

int mprotect(void *address, size_t size, int protection) {
  return is_in_region(address) ? 0 : syscall(SYS_mprotect, address, size, protection);
}

int madvise(void *address, size_t size, int advice) {
  return is_in_region(address) ? 0 : syscall(SYS_madvise, address, size, advice);
}

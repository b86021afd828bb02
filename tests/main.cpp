// Starts the unit tests of a room.
#include <gtest/gtest.h>

#include "table.hpp"

int main(int argc, char** argv) {
  testing::InitGoogleTest(&argc, argv);
  tempo_admission::table::register_tests();
  return RUN_ALL_TESTS();
}

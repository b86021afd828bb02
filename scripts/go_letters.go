// Writes the table of letters and digits beyond ASCII, from the Unicode tables of the Go that runs it:
//
//	go run scripts/go_letters.go >src/tempo/env/go_letters.inc
package main

import (
	"fmt"
	"unicode"
)

func isNamed(c rune) bool { return unicode.IsLetter(c) || unicode.IsDigit(c) }

func main() {
	fmt.Printf("// Written by scripts/go_letters.go from Go's tables of Unicode %s: do not edit.", unicode.Version)
	for c, count := rune(0x80), 0; c <= unicode.MaxRune; c++ {
		if !isNamed(c) {
			continue
		}
		first := c
		for isNamed(c + 1) {
			c++
		}
		separator := " "
		if count%4 == 0 {
			separator = "\n"
		}
		fmt.Printf("%s{0x%X, 0x%X},", separator, first, c)
		count++
	}
	fmt.Println()
}

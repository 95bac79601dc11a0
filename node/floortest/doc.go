// Package floortest holds the floor plan: which room may import which, and what no room may do.
// Its tests only read the source, so they run without building the program.
package floortest

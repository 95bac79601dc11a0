// Package architecture holds the architecture tests: which package may import which, and what no package may do.
// Its tests only read the source, so they run without building the program.
package architecture

//go:generate go test -run ^Test(LimitsPage|PackageList)IsCurrent$ . -update

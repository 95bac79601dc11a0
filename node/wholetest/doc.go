// Package wholetest holds the tests of whole nodes: several balai in one process, started by
// node/nodetest, which are used through REST and the pages while power, lines and clocks fail.
//
// The package has no code but its tests. deploy/guide/testing.md says how to write one.
package wholetest

//go:generate go test -run ^TestGuideOfRights$ . -update

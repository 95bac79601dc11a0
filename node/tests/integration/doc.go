// Package integration holds the integration tests: node/tests/nodetest starts several balai in one process, and tests
// use them through REST and the pages during crashes, network faults and clock faults.
//
// The package has no code but its tests. deploy/guide/development/testing.md says how to write one.
package integration

//go:generate go test -run ^TestGuideOfRights$ . -update

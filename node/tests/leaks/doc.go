// Package leaks tests every route for leaks of personal data. It writes a marker word into every text field
// that the OpenAPI document names, lets invented people meet their fates (secret, restricted, handed over,
// erased, restored), and has every role read every route. A marker that shows where it should not must stand in
// testdata/exceptions.txt.
//
// The package has no code but its tests. deploy/guide/development/testing.md says what to do when they fail.
package leaks

//go:generate go test -run ^TestGuideOfLimits$ . -update

// Package webtest serves all pages over the real use cases and a store in memory, with a browser
// for the tests of each area.
package webtest

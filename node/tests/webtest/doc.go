// Package webtest serves all pages over the real use cases and a store in memory, with a browser
// for the tests of each area.
//
// The tests of package web that need it are here too. Beside that package's internal tests, they
// would make Go compile every area a second time.
package webtest

// Package features holds the tests of those features that are tested on whole nodes. The name of each file begins with the
// package that it tests. They are one program, because each test program with the server takes seconds to link, and 100 MB.
package features

// Package pages tests the pages of all areas over a store in memory. The name of each file begins with the package that it tests.
// They are one program, because each test program with the pages takes seconds to link, and 60 MB.
package pages

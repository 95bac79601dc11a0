// Package handbook is the manual for the people who use the pages: one Markdown file for each
// task and language, in the folders id and en. It knows no visitor and no case.
//
// A task has a title, a sentence or two, numbered steps for the usual case, and then tables.
// To name a button or a field, write its id in the catalogue as {{counter.give}} and run
// go generate: the file then says **Beri nomor antrean**<!--counter.give-->, which reads well in
// the repository. The node always serves what the catalogue says today.
//
// A new task needs both files and a place in Readers; a new page needs a row in tasksOfPages,
// unless it lies below a page that has one. Pictures are rows in node/tests/browser/handbook_test.go,
// and make screenshots takes them.
package handbook

//go:generate go test -run ^TestSourcesAreCurrent$ . -update

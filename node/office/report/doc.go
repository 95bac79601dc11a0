// Package report computes a balai's monthly report: its figures (form F12), the tables behind them, and the
// cases that each figure counts. A month that the kepala balai has signed is frozen; what changes afterwards is
// shown beside it, and can be signed as a correction. A quarter and a year are counted and signed in the same way.
// ownwork.go decides which rows of a case count at this balai, and history.go which steps happened to the person.
//
// Each case is read once into a digest, which says in which figures and months it
// counts, and again when one of its rows is written. Digests and counted months
// live in memory. A start takes the digests from package memindex.
//
// Everything is counted from what the files say and nothing is stored twice. What
// no program can count is entered by hand and says so: there is no invented
// zero. The feature does not know how rows are stored, who decides about
// permissions, or how a spreadsheet is written.
package report

// Package exchange imports people, partners, staff, houses, plans and documents from tables, and exports files:
// it finds the rows in what package sheet has read, tries them, enters them with an undo, writes
// worksheets that no spreadsheet damages, and packs a case as an archive that is readable without
// this program.
//
// What a column means is worked out in steps: headingsense.go reads a heading, meaning.go and neighbours.go hold it
// against the cells and the other columns, and what stays doubtful becomes a question. signs.go looks for secrecy,
// death and leaving wherever they stand.
//
// A table that was uploaded is encrypted under a key of its own until it is
// thrown away. The room does not know how cases are opened or stored: it meets
// the use cases through the small interfaces of Config.
package exchange

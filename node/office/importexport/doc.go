// Package importexport imports people, partners, staff, dormitories, plans and documents from spreadsheets, with a preview and
// an undo, and exports workbooks and case archives that are readable without this program.
//
// What a column means is worked out in steps: headingsense.go reads a heading, meaning.go and neighbours.go hold it
// against the cells and the other columns, and what stays doubtful becomes a question. signs.go looks for secrecy,
// death and leaving wherever they stand.
//
// A table that was uploaded is encrypted under a key of its own until it is
// thrown away. The feature does not know how cases are opened or stored: it meets
// the use cases through the small interfaces of Config.
package importexport

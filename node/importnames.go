package node

import "serasi/node/exchange"

type (
	// Import is an uploaded table, with the methods that put its findings into words.
	Import = exchange.Upload
	// ImportRow is one row of an Import.
	ImportRow = exchange.ImportRow
)

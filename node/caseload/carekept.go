package caseload

import "serasi/node/casework/care"

// Kept returns the kinds of record that are written one by one.
func (k *Care) Kept() care.Sheets { return k.Sheets }

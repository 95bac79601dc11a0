package datadir

import (
	"serasi/node/cases/caseload"
	"serasi/node/cases/search"
	"serasi/node/cases/search/casesearch"
)

// CaseConfig returns what package caseload needs to work on this folder alone. A
// running node adds its other features.
func (f *Folder) CaseConfig(index *search.Index) caseload.Config {
	return caseload.Config{Base: f.Base(), Index: casesearch.Over(index), Blobs: f.DB}
}

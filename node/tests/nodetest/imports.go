package nodetest

import (
	"strings"

	"serasi/node/client"
	"serasi/node/office/importexport"
)

// Upload uploads a table of people as the head, and takes its columns for what
// their headings say. It returns the import once every row was tried.
func (b *Balai) Upload(file string) importexport.Upload {
	b.c.T.Helper()
	u, err := b.As("head").UploadTable(background, client.UploadTableInput{}, client.File{Name: "daftar.csv", Content: strings.NewReader(file)})
	b.require("upload a table", err)
	mapping := client.MapImportInput{Targets: u.Targets, Urgency: u.Defaults.Urgency, Basis: u.Defaults.Basis}
	_, err = b.As("head").MapImport(background, u.ID, u.Version, mapping)
	b.require("map the columns of a table", err)
	return b.Imported(importexport.ImportID(u.ID))
}

// RunImport opens a case for each good row of an import.
func (b *Balai) RunImport(u importexport.Upload) importexport.Upload {
	b.c.T.Helper()
	_, err := b.As("head").RunImport(background, string(u.ID), u.Version, client.RunImportInput{})
	b.require("run an import", err)
	return b.Imported(u.ID)
}

// Imported waits until the node has finished its work on an import.
func (b *Balai) Imported(id importexport.ImportID) (u importexport.Upload) {
	b.c.T.Helper()
	b.c.WaitFor("the import to be done", func() bool {
		var err error
		u, err = convert[importexport.Upload](b.As("head").GetImport(background, string(id)))
		return err == nil && !u.Working()
	})
	return u
}

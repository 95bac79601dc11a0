package importexport

import (
	"archive/zip"
	"bytes"
	"encoding/json"
	"io"
	"strings"
	"testing"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
)

// FuzzOwnFiles gives each input a true manifest, so that it reaches the case behind the digests.
func FuzzOwnFiles(f *testing.F) {
	id := strings.Repeat("a", 32)
	c := domain.Intake{Urgency: domain.NotUrgent, Basis: domain.ByConsent}.Case()
	c.ID, c.Handle, c.Person = domain.CaseID(id), id, domain.PersonID(id)
	seed, _ := json.Marshal(caseload.Bundle{Format: 1, Balai: "SRK", Case: c, Person: domain.Person{ID: c.Person}})
	f.Add(seed)
	f.Add([]byte(`{"case":{"id":"` + id + `"},"letters":[{},{"seal":{},"date":"x","head":{},"signer":{},"parts":[{"annex":true}]}]}`))
	f.Add([]byte(`{"layout":"serasi-register/1","people":[{"name":"Siti","ppks":["09"],"stage":1},null]}`))
	f.Fuzz(func(t *testing.T, raw []byte) {
		var packed bytes.Buffer
		p := packer{z: zip.NewWriter(&packed)} // memory takes everything
		_ = p.put("kasus.json", func(w io.Writer) error { _, err := w.Write(raw); return err })
		_ = p.put("manifest.json", func(w io.Writer) error { return writeJSON(w, manifest{Format: 1, Files: p.files}) })
		_ = p.z.Close()
		_, asArchive := unpackArchive(packed.Bytes())
		_, asRegister := decode(raw, headingGuesser{kind: OfPeople})
		for _, err := range []error{asArchive, asRegister} {
			if err != nil && len(domain.FieldErrors(err)) == 0 {
				t.Errorf("a refusal without a cause: %v", err)
			}
		}
	})
}

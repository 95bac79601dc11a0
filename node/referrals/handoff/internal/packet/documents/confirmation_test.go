package documents

import (
	"os"
	"testing"
)

func FuzzConfirmation(f *testing.F) {
	sample, err := os.ReadFile("testdata/confirmation-1.json")
	if err != nil {
		f.Fatal(err)
	}
	if c, err := parseConfirmation(sample); err != nil || c.Complete || !c.Ended || c.Documents.Pending() != 29 {
		f.Fatalf("%+v: %v", c, err)
	}
	f.Add(sample)
	f.Add([]byte(`{"format":1,"documents":{"total":1,"arrived":2}}`))
	f.Fuzz(func(t *testing.T, text []byte) {
		c, _ := parseConfirmation(text)
		if p := c.Documents; p != nil && (p.Arrived < 0 || p.Arrived > p.Total) {
			t.Errorf("staff would read %+v", *p)
		}
	})
}

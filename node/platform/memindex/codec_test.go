package memindex

import (
	"bytes"
	"reflect"
	"testing"
	"time"
	"unsafe"
)

type sample struct {
	text        string
	small       int8
	number      float64
	id          [16]byte
	times       []time.Time
	none, empty []string
	nested      []*struct{ yes, no bool }

	lookup map[string]int
	next   *sample
	zone   *time.Location
}

var (
	wib         = time.FixedZone("WIB", 7*3600)
	sampleCodec = codecOf(reflect.TypeFor[sample](), nil)
	fullSample  = sample{
		text: "Paimin", small: -3, number: 0.25, id: [16]byte{15: 1}, empty: []string{},
		times:  []time.Time{{}, time.Unix(-5, 7).UTC(), time.Unix(9, 0).In(wib), time.Unix(9, 0).In(time.FixedZone("", -3600))},
		nested: []*struct{ yes, no bool }{nil, {}, {yes: true}},
	}
)

func encoded(s sample) *encoder {
	e := &encoder{zone: wib}
	sampleCodec.encode(e, unsafe.Pointer(&s))
	return e
}

func decoded(data []byte) (s sample, ok bool) {
	d := decoder{data: data, zone: wib}
	sampleCodec.decode(&d, unsafe.Pointer(&s))
	return s, !d.malformed
}

func TestAValueComesBackWholeOrNotAtAll(t *testing.T) {
	e := encoded(fullSample)
	if got, ok := decoded(e.data); e.unsupported || !ok || !reflect.DeepEqual(got, fullSample) {
		t.Errorf("got %+v", got)
	}
	for n := range e.data {
		if _, ok := decoded(e.data[:n]); ok {
			t.Errorf("the first %d bytes pass for a value", n)
		}
	}
	for _, s := range []sample{{lookup: map[string]int{}}, {next: &sample{}}, {zone: wib}} {
		if !encoded(s).unsupported {
			t.Errorf("%+v would lose a field", s)
		}
	}
}

func FuzzDecode(f *testing.F) {
	f.Add(encoded(fullSample).data)
	f.Add([]byte("\x01a\x02xy\x01b\x01z"))
	f.Fuzz(func(t *testing.T, data []byte) {
		if s, ok := decoded(data); ok {
			if again, ok := decoded(encoded(s).data); !ok || again.text != s.text || len(again.times) != len(s.times) {
				t.Errorf("%+v came back as %+v", s, again)
			}
		}
		if record := newRecordReader(bytes.NewReader(data)).appendRecord(nil, "b"); !bytes.Contains(data, record) {
			t.Errorf("the record %q is not in the file", record)
		}
	})
}

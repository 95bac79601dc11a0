package ledger

import (
	"bytes"
	"slices"
)

// Decoded holds the realm and the members of a state, which every command needs and few
// change. It cannot go stale: a record is used only for the very bytes it was decoded from.
type Decoded struct {
	realm   decodedRow[Realm]
	members map[NodeID]*decodedRow[Member]
}

type decodedRow[T any] struct {
	from   []byte
	record T
}

// Decode decodes the realm and the members of v, for [View.With].
func (v View) Decode() *Decoded {
	d := &Decoded{members: map[NodeID]*decodedRow[Member]{}}
	if realm, ok := v.Realm(); ok {
		d.realm = decodedRow[Realm]{bytes.Clone(v.r.Get(realmRow)), realm}
	}
	for _, m := range v.Members() {
		d.members[m.Code] = &decodedRow[Member]{bytes.Clone(v.r.Get(row(rowMember, []byte(m.Code)))), m}
	}
	return d
}

// With returns a view that gives the same answers as v, sooner. The keys and certificates
// in them are shared and must not be changed.
func (v View) With(d *Decoded) View { return View{v.r, d} }

func (d *Decoded) realmFrom(b []byte) (Realm, error) {
	if d == nil || d.realm.from == nil || !bytes.Equal(d.realm.from, b) {
		return decodeRealm(b)
	}
	return d.realm.record, nil
}

func (d *Decoded) memberFrom(code NodeID, b []byte) (Member, error) {
	if d == nil || d.members[code] == nil || !bytes.Equal(d.members[code].from, b) {
		return decodeMember(b)
	}
	m := d.members[code].record
	m.Sign = slices.Clone(m.Sign) // the rules retire keys in place
	return m, nil
}

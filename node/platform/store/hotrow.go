package store

import (
	"encoding/json"
	"fmt"
	"reflect"
)

// A hotRow is a small row of the node that one update after the other reads and writes again, such as
// a counter. The store encodes only the last of each commit, and keeps it decoded while only the
// journal has it. It must hold nothing about a person, read back from JSON as it was written, and not
// be changed once it was put.
type hotRow interface {
	// CopyOfRow returns a value of the same type that shares no memory with this one.
	CopyOfRow() any
}

// copyDecoded reads the row of it into a pointer, if it is kept decoded as that type.
func (it *item) copyDecoded(into any) bool {
	if it.decoded == nil || reflect.TypeOf(into) != reflect.PointerTo(reflect.TypeOf(it.decoded)) {
		return false
	}
	reflect.ValueOf(into).Elem().Set(reflect.ValueOf(it.decoded.CopyOfRow()))
	return true
}

func encodeHot(row hotRow) ([]byte, error) {
	text, err := json.Marshal(row)
	if err != nil {
		return nil, fmt.Errorf("store: %T does not become JSON", row)
	}
	return text, nil
}

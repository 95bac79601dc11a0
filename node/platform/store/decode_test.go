package store_test

import (
	"encoding/json"
	"reflect"
	"strings"
	"testing"

	"serasi/node/domain"
)

func TestARowThatDoesNotFitIsToldWithoutItsText(t *testing.T) {
	db, _ := fresh(t)
	put(t, db, "notes", "c1", "n1", map[string]any{"codes": map[string]string{"Paimin": "Sukinah"}})
	err := db.View(func(tx domain.Tx) error {
		var into struct{ Codes map[string]int }
		_, err := tx.Get("notes", "c1", "n1", &into)
		return err
	})
	if err == nil || !strings.Contains(err.Error(), "is no int") || strings.Contains(err.Error(), "Paimin") || strings.Contains(err.Error(), "Sukinah") {
		t.Errorf("the error is %v", err)
	}
}

func TestWhatIsWrittenAsANumberIsRead(t *testing.T) {
	type row struct {
		Sum  json.Number
		Some map[string][]*json.Number
	}
	db, _ := fresh(t)
	want := row{"12345678901234567890.5", map[string][]*json.Number{"a": {new(json.Number("-7"))}}}
	put(t, db, "notes", "c1", "n1", want)
	if got, _ := get[row](t, db, "notes", "c1", "n1"); !reflect.DeepEqual(got, want) {
		t.Errorf("got %v", got)
	}
}

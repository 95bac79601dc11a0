package partnerapi

import (
	"encoding/json"
	"errors"
	"reflect"
	"strings"
	"testing"

	"serasi/node/domain"
)

func readsBack[T any](t *testing.T, data []byte) {
	in, err := decode[T](data)
	if err != nil {
		if faults := domain.FieldErrors(err); !errors.Is(err, domain.Invalid) || len(faults) != 1 || len(faults[0].Field) > 40 {
			t.Errorf("%T: %v", in, err)
		}
		return
	}
	text, _ := json.Marshal(in)
	again, err := decode[T](text)
	if second, _ := json.Marshal(again); err != nil || strings.ReplaceAll(string(second), `""`, "null") != strings.ReplaceAll(string(text), `""`, "null") {
		t.Errorf("%s became %s: %v", text, second, err)
	}
}

func FuzzBodies(f *testing.F) {
	decoders := map[reflect.Type]func(*testing.T, []byte){
		reflect.TypeFor[NewReferral](): readsBack[NewReferral], reflect.TypeFor[ReferralAddition](): readsBack[ReferralAddition],
		reflect.TypeFor[NewRequest](): readsBack[NewRequest], reflect.TypeFor[RequestAddition](): readsBack[RequestAddition],
		reflect.TypeFor[Results](): readsBack[Results],
	}
	for _, route := range API(Config{}).Routes {
		if f.Add([]byte(route.Example.Body)); route.In != nil && decoders[reflect.TypeOf(route.In)] == nil {
			f.Errorf("the body of %s is not fuzzed", route.Name)
		}
	}
	f.Add([]byte(`{"number":1}{`))
	f.Fuzz(func(t *testing.T, data []byte) {
		for _, try := range decoders {
			try(t, data)
		}
	})
}

// Each reference of the document leads somewhere, a body takes no unknown field, and an answer may get new ones.
func TestTheDocumentIsWhole(t *testing.T) {
	doc := document(API(Config{}).Routes)
	text, err := doc.MarshalJSON()
	if _, older := doc.Downgrade(); err != nil || older != nil {
		t.Fatal(err, older)
	}
	schemas := doc.Components.Schemas.Map()
	for _, after := range strings.Split(string(text), `"#/components/schemas/`)[1:] {
		if name, _, _ := strings.Cut(after, `"`); schemas[name] == nil {
			t.Errorf("there is no schema %s", name)
		}
	}
	if schemas["NewReferral"].AdditionalProperties != false || schemas["Referral"].AdditionalProperties != nil || doc.Paths["/requests"].Post.RequestBody == nil {
		t.Errorf("the document is %s", text)
	}
}

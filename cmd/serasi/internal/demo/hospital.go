package demo

import (
	"fmt"
	"strings"
)

const FHIRType = "application/fhir+json"

// HospitalReferral is a referral of an invented patient, as the program of a hospital sends it in FHIR.
func HospitalReferral(number, name string) string {
	const bundle = `{"resourceType":"Bundle","type":"transaction","entry":[
	{"fullUrl":"URN1","request":{"method":"POST","url":"Patient"},"resource":{"resourceType":"Patient",
		"identifier":[{"system":"http://sys-ids.kemkes.go.id/mr/100000000","value":"00-41-27"}],
		"name":[{"text":%q}],"gender":"male","birthDate":"1967-04-12","address":[{"text":"Jalan Contoh 21, Jebres, Surakarta"}],
		"contact":[{"name":{"text":"Lastri"},"relationship":[{"text":"istri"}]}]}},
	{"fullUrl":"URN2","request":{"method":"POST","url":"ServiceRequest"},"resource":{"resourceType":"ServiceRequest",
		"identifier":[{"system":"http://sys-ids.kemkes.go.id/servicerequest/100000000","value":%q}],
		"status":"active","intent":"order","priority":"routine","subject":{"reference":"URN1"},"requester":{"display":"dr. Ratna Contoh"},
		"code":{"text":"Latihan berjalan dan kursi roda setelah rawat inap"},
		"reasonCode":[{"coding":[{"system":"http://hl7.org/fhir/sid/icd-10","code":"I69.3","display":"Gejala sisa stroke"}]}],
		"note":[{"text":"Boleh pulang pekan ini. Rumahnya bertangga, dan istrinya bekerja sampai sore."}]}},
	{"fullUrl":"URN3","request":{"method":"POST","url":"Task"},"resource":{"resourceType":"Task",
		"status":"requested","intent":"order","focus":{"reference":"URN2"},"for":{"reference":"URN1"}}},
	{"fullUrl":"URN4","request":{"method":"POST","url":"DocumentReference"},"resource":{"resourceType":"DocumentReference","status":"current",
		"content":[{"attachment":{"contentType":"text/plain","title":"Resume medis","data":"UmVzdW1lIG1lZGlzIGNvbnRvaC4K"}}]}}]}`
	return fmt.Sprintf(strings.ReplaceAll(bundle, "URN", "urn:uuid:00000000-0000-4000-8000-00000000000"), name, number)
}

package fhir

// The bodies with which the tests of whole nodes try each route; see apigateway.Example.
const (
	exampleTask = `{"resourceType":"Task","identifier":[{"value":"{new}"}],"status":"requested","intent":"order",` +
		`"description":"Kursi roda","for":{"display":"Wagiman"}}`
	exampleBundle = `{"resourceType":"Bundle","type":"transaction","entry":[{"request":{"method":"POST","url":"Task"},"resource":` + exampleTask + `}]}`
	exampleUpdate = `{"resourceType":"%s","id":"{id}","note":[{"text":"Keluarganya bisa mengantar hari Senin."}]}`
	examplePatch  = `[{"op":"add","path":"/note/-","value":{"text":"Keluarganya bisa mengantar hari Selasa."}}]`
)

var exampleRequests = map[string]string{
	"Task": exampleTask,
	"ServiceRequest": `{"resourceType":"ServiceRequest","identifier":[{"value":"{new}"}],"status":"active","intent":"order",` +
		`"code":{"text":"Kursi roda"},"subject":{"display":"Wagiman"}}`,
}

package staffapi

import (
	_ "embed"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"serasi/node/domain/referral"
	"serasi/node/office/inbox"
)

// codesFile lists the codes that a field of a body takes, by published schema name and field.
// TestTheDocumentedCodesAreThoseThatTheNodeAccepts keeps the file true against a running node.
//
//go:embed codes.json
var codesFile []byte

// openLists are the fields for which a balai can add codes of its own, so that the built-in ones are only examples.
var openLists = []string{"NewProposal.programme", "Programme.code"}

// handoffActs are the values of {act} in actOnHandoff.
var handoffActs = []string{
	"accept", "answer", "ask", "cancel", "close", "confirm-cancel", "decline", "depart", "hold", "receive", "redirect", "report",
	"start", "wait", "withdraw",
}

// completeDocument adds what huma does not know to its OpenAPI document. The codes are in the document only:
// the use cases check them, and report all faults at once.
func completeDocument(spec []byte) ([]byte, error) {
	var codes map[string][]string
	if err := json.Unmarshal(codesFile, &codes); err != nil {
		return nil, fmt.Errorf("read the codes of the OpenAPI document: %w", err)
	}
	var document map[string]any
	if err := json.Unmarshal(spec, &document); err != nil {
		return nil, fmt.Errorf("read the OpenAPI document: %w", err)
	}
	for at, list := range codes {
		addCodes(document, at, list)
	}
	describeActs(document)
	listCodes(document, "/inbox", "get", "door", inbox.Channels[inbox.In])
	listCodes(document, "/sent", "get", "door", inbox.Channels[inbox.Out])
	eachObject(document, markExtension)
	if err := openAnswers(document); err != nil {
		return nil, err
	}
	return json.Marshal(document)
}

func addCodes(document map[string]any, at string, list []string) {
	schema, field, _ := strings.Cut(at, ".")
	p, ok := within(document, "components", "schemas", schema, "properties", field)
	if !ok {
		return // a test reports this; callers still get the other codes
	}
	if items, many := within(p, "items"); many {
		p = items
	}
	if slices.Contains(openLists, at) {
		p["examples"] = list
	} else {
		p["enum"] = list
	}
}

// describeActs lists the steps of a handoff, and which reasons go with each.
func describeActs(document map[string]any) {
	operation, ok := within(document, "paths", prefix+"/handoffs/{id}/{act}", "post")
	if !ok {
		return
	}
	description := "`actions` of getHandoff lists the acts that you may take now. These acts need a `reason`:\n"
	for _, act := range handoffActs {
		if reasons := referral.ActReasons(act); reasons != nil {
			description += fmt.Sprintf("\n- `%s`: %s", act, strings.Join(reasons, ", "))
		}
	}
	operation["description"] = description
	listCodes(document, "/handoffs/{id}/{act}", "post", "act", handoffActs)
}

// listCodes is for a parameter that the router checks less strictly than the use case.
func listCodes(document map[string]any, path, method, name string, codes []string) {
	operation, _ := within(document, "paths", prefix+path, method)
	parameters, _ := operation["parameters"].([]any)
	for _, one := range parameters {
		parameter, _ := one.(map[string]any)
		if schema, ok := within(parameter, "schema"); ok && parameter["name"] == name {
			schema["enum"] = codes
		}
	}
}

// markExtension gives huma's own keyword the prefix that OpenAPI tools expect of an unknown one.
func markExtension(object map[string]any) {
	if text, ok := object["patternDescription"].(string); ok {
		delete(object, "patternDescription")
		object["x-pattern-description"] = text
	}
}

func within(from map[string]any, path ...string) (map[string]any, bool) {
	for _, name := range path {
		next, ok := from[name].(map[string]any)
		if !ok {
			return nil, false
		}
		from = next
	}
	return from, true
}

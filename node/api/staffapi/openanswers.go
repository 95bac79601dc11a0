package staffapi

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
)

// Later releases add fields to answers, and values to their enumerations. A generated client that checks what it reads
// would refuse those, so the document leaves answers open. Requests stay strict, because the node refuses what it does not know.

const (
	schemaRefPrefix = "#/components/schemas/"
	// answerSuffix ends the name of the open copy of a schema that requests use too.
	answerSuffix = "Output"
	// extensibleEnum lists the values of today in place of "enum". Generators ignore it, and make a plain string.
	extensibleEnum = "x-extensible-enum"
)

// openAnswers lets every schema that an answer uses grow.
func openAnswers(document map[string]any) error {
	schemas, _ := within(document, "components", "schemas")
	requests, answers := partsOfOperations(document)
	ofRequests, ofAnswers := schemasUsedBy(requests, schemas), schemasUsedBy(answers, schemas)
	for _, name := range slices.Sorted(maps.Keys(ofAnswers)) {
		if !ofRequests[name] {
			answers = append(answers, schemas[name])
			continue
		}
		if _, isTaken := schemas[name+answerSuffix]; isTaken {
			return fmt.Errorf("the OpenAPI document already has a schema %s", name+answerSuffix)
		}
		copied, err := deepCopy(schemas[name])
		if err != nil {
			return err
		}
		schemas[name+answerSuffix] = copied
		answers = append(answers, copied)
	}
	eachObject(answers, func(object map[string]any) {
		if name := referredSchema(object); ofRequests[name] {
			object["$ref"] = schemaRefPrefix + name + answerSuffix
		}
		if object["additionalProperties"] == false {
			delete(object, "additionalProperties")
		}
		if values, isEnum := object["enum"]; isEnum && object["type"] != nil {
			object[extensibleEnum] = values
			delete(object, "enum")
		}
	})
	return nil
}

// partsOfOperations returns what all operations say about their requests, and about their answers.
func partsOfOperations(document map[string]any) (requests, answers []any) {
	paths, _ := within(document, "paths")
	for path := range paths {
		methods, _ := within(paths, path)
		for method := range methods {
			operation, _ := within(methods, method)
			requests = append(requests, operation["parameters"], operation["requestBody"])
			answers = append(answers, operation["responses"])
		}
	}
	return requests, answers
}

// schemasUsedBy returns the names of the schemas to which parts refer, directly or through other schemas.
func schemasUsedBy(parts []any, schemas map[string]any) map[string]bool {
	used := map[string]bool{}
	var follow func(object map[string]any)
	follow = func(object map[string]any) {
		if name := referredSchema(object); name != "" && !used[name] {
			used[name] = true
			eachObject(schemas[name], follow)
		}
	}
	eachObject(parts, follow)
	return used
}

// referredSchema returns the name of the schema that object refers to, or "".
func referredSchema(object map[string]any) string {
	ref, _ := object["$ref"].(string)
	return strings.TrimPrefix(ref, schemaRefPrefix)
}

// eachObject calls f for every JSON object in part.
func eachObject(part any, f func(map[string]any)) {
	switch part := part.(type) {
	case []any:
		for _, inner := range part {
			eachObject(inner, f)
		}
	case map[string]any:
		f(part)
		for _, inner := range part {
			eachObject(inner, f)
		}
	}
}

func deepCopy(part any) (copied any, err error) {
	text, err := json.Marshal(part)
	if err != nil {
		return nil, err
	}
	err = json.Unmarshal(text, &copied)
	return copied, err
}

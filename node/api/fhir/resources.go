package fhir

import (
	"strings"
	"time"
)

// The systems of codes and numbers. Those of SERASI begin with urn:serasi, because it has no address on the net.
const (
	nikSystem       = "https://fhir.kemkes.go.id/id/nik"
	ihsSystem       = "https://fhir.kemkes.go.id/id/ihs-number"
	regionExtension = "https://fhir.kemkes.go.id/r4/StructureDefinition/administrativeCode"
	authorSystem    = "http://sys-ids.kemkes.go.id/careplan/authoring-organization" // the same for all plans of a hospital
	kemkesCodes     = "http://terminology.kemkes.go.id"
	taskCodes       = "http://hl7.org/fhir/CodeSystem/task-code"
	taskStatuses    = "http://hl7.org/fhir/task-status"
	snomed          = "http://snomed.info/sct"

	balaiSystem           = "urn:serasi:balai"
	numberSystem          = "urn:serasi:referral-number"
	stageSystem           = "urn:serasi:referral-stage"
	outputSystem          = "urn:serasi:referral-output"
	confidentialitySystem = "urn:serasi:secrecy"
)

// The types below hold what this API sends. FHIR allows no empty string, list or object, so every
// field that may be empty is left out then.

// head is what all resources begin with.
type head struct {
	ResourceType string       `json:"resourceType"`
	ID           string       `json:"id,omitempty"`
	Meta         meta         `json:"meta,omitzero"`
	Identifier   []identifier `json:"identifier,omitempty"`
}

func (h *head) top() *head { return h }

// A resource is one of the types with a head.
type resource interface{ top() *head }

type meta struct {
	VersionID   string   `json:"versionId,omitempty"`
	LastUpdated string   `json:"lastUpdated,omitempty"`
	Security    []coding `json:"security,omitempty"`
}

type identifier struct {
	System string `json:"system,omitempty"`
	Value  string `json:"value,omitempty"`
}

// identifierIn drops a system that is no URI, which could not be sent back.
func identifierIn(e element) identifier {
	if system := e.text("system"); !strings.ContainsAny(system, " |") {
		return identifier{system, e.text("value")}
	}
	return identifier{Value: e.text("value")}
}

// token is an identifier as a search writes it.
func (id identifier) token() string { return id.System + "|" + id.Value }

func identifierOf(token string) identifier {
	system, value, both := strings.Cut(token, "|")
	if !both {
		system, value = "", token
	}
	return identifierIn(element{object{"system": system, "value": value}})
}

type coding struct {
	System  string `json:"system,omitempty"`
	Code    string `json:"code,omitempty"`
	Display string `json:"display,omitempty"`
}

type concept struct {
	Coding []coding `json:"coding,omitempty"`
	Text   string   `json:"text,omitempty"`
}

func coded(system, code, text string) concept {
	return concept{[]coding{{System: system, Code: code}}, text}
}

type reference struct {
	Reference  string     `json:"reference,omitempty"`
	Identifier identifier `json:"identifier,omitzero"`
	Display    string     `json:"display,omitempty"`
}

type annotation struct {
	Author string `json:"authorString,omitempty"`
	Time   string `json:"time,omitempty"`
	Text   string `json:"text"`
}

type period struct {
	Start string `json:"start,omitempty"`
	End   string `json:"end,omitempty"`
}

// instant is in UTC with +00:00, as SATUSEHAT writes it.
func instant(t time.Time) string { return t.UTC().Format("2006-01-02T15:04:05.000-07:00") }

type task struct {
	head
	BasedOn         []reference  `json:"basedOn,omitempty"`
	Status          string       `json:"status"`
	StatusReason    concept      `json:"statusReason,omitzero"`
	BusinessStatus  concept      `json:"businessStatus"`
	Intent          string       `json:"intent"`
	Priority        string       `json:"priority,omitempty"`
	Code            concept      `json:"code"`
	Focus           reference    `json:"focus"`
	For             reference    `json:"for"`
	Encounter       reference    `json:"encounter,omitzero"`
	ExecutionPeriod period       `json:"executionPeriod,omitzero"`
	AuthoredOn      string       `json:"authoredOn"`
	LastModified    string       `json:"lastModified"`
	Requester       reference    `json:"requester"`
	Owner           reference    `json:"owner"`
	Note            []annotation `json:"note,omitempty"`
	Output          []output     `json:"output,omitempty"`
}

type output struct {
	Type     concept `json:"type"`
	String   string  `json:"valueString,omitempty"`
	Date     string  `json:"valueDate,omitempty"`
	DateTime string  `json:"valueDateTime,omitempty"`
	Coding   coding  `json:"valueCoding,omitzero"`
}

type serviceRequest struct {
	head
	BasedOn    []reference  `json:"basedOn,omitempty"`
	Status     string       `json:"status"`
	Intent     string       `json:"intent"`
	Category   []concept    `json:"category"`
	Priority   string       `json:"priority,omitempty"`
	Subject    reference    `json:"subject"`
	Encounter  reference    `json:"encounter,omitzero"`
	AuthoredOn string       `json:"authoredOn"`
	Requester  reference    `json:"requester"`
	Performer  []reference  `json:"performer"`
	Note       []annotation `json:"note,omitempty"`
}

type carePlan struct {
	head
	Status      string    `json:"status"`
	Intent      string    `json:"intent"`
	Category    []concept `json:"category"`
	Description string    `json:"description,omitempty"`
	Subject     reference `json:"subject"`
	Encounter   reference `json:"encounter,omitzero"`
	Created     string    `json:"created"`
}

type patient struct {
	head
	Name      []written `json:"name,omitempty"`
	Telecom   []contact `json:"telecom,omitempty"`
	Gender    string    `json:"gender,omitempty"`
	BirthDate string    `json:"birthDate,omitempty"`
	Address   []written `json:"address,omitempty"`
}

// written is a name or an address in one piece. Many people have no family name.
type written struct {
	Text string `json:"text"`
}

type contact struct {
	System string `json:"system"`
	Value  string `json:"value"`
}

type outcome struct {
	head
	Issue []issue `json:"issue"`
}

type issue struct {
	Severity   string   `json:"severity"`
	Code       string   `json:"code"`
	Details    concept  `json:"details"`
	Expression []string `json:"expression,omitempty"`
}

// A sentBundle answers a transaction or a search.
type sentBundle struct {
	head
	Type  string      `json:"type"`
	Total *int        `json:"total,omitempty"`
	Link  []link      `json:"link,omitempty"`
	Entry []sentEntry `json:"entry,omitempty"`
}

type link struct {
	Relation string `json:"relation"`
	URL      string `json:"url"`
}

type sentEntry struct {
	FullURL  string   `json:"fullUrl,omitempty"`
	Resource resource `json:"resource,omitempty"`
	Search   found    `json:"search,omitzero"`
	Response response `json:"response,omitzero"`
}

type found struct {
	Mode string `json:"mode"`
}

type response struct {
	Status       string   `json:"status"`
	Location     string   `json:"location,omitempty"`
	ETag         string   `json:"etag,omitempty"`
	LastModified string   `json:"lastModified,omitempty"`
	Outcome      *outcome `json:"outcome,omitempty"`
}

package staffapi

import (
	"cmp"
	"errors"
	"net/http"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/danielgtaylor/huma/v2"
)

// pathSchemas says what a parameter of a path looks like. One that is not listed looks like "id".
var pathSchemas = map[string]*huma.Schema{
	"id":        matching(`^[0-9a-f]{32}$`, "an id of 32 hex digits"),
	"form":      matching(`^[A-Z][A-Z0-9-]{0,19}$`, "the code of a form, such as F3"),
	"code":      matching(`^[A-Z][A-Z0-9]{2,7}$`, "the code of a balai: 3 to 8 capital letters and digits"),
	"command":   matching(`^[0-9a-f]{16,32}$`, "the id of a command in the outbox"),
	"complaint": matching(`^[0-9]{4}-[0-9]{5}$`, "a number such as 2026-00001"),
	"folder":    matching(`^[^/]{1,200}\.former-[^/]{1,40}$`, "the name of a former data folder"),
	"holder":    matching(`^[A-Z0-9]{2,8}$`, "the code of a balai or a partner"),
	"month":     matching(`^2[0-9]{3}-(0[1-9]|1[0-2])$`, "a month such as 2026-11"),
	"partner":   matching(`^[A-Z0-9]{2,8}$`, "the code of a partner, such as M00001"),
	"revision":  matching(`^[1-9][0-9]{0,2}$`, "a number from 1 to 999"),
	"staff":     matching(`^P[0-9]{5}$`, "a number such as P00001"),
	"ticket":    ticketSchema,
}

func matching(pattern, description string) *huma.Schema {
	s := &huma.Schema{Type: huma.TypeString, Pattern: pattern, PatternDescription: description}
	s.PrecomputeMessages()
	return s
}

// A hexID is an id in a query or a body.
type hexID string

// Schema implements huma.SchemaProvider. It returns a copy, to which huma adds the tags of the field.
func (hexID) Schema(huma.Registry) *huma.Schema { return new(*pathSchemas["id"]) }

// pathParams describes the parameters of a path, except those that the input declares with a path tag.
func pathParams(path string, input reflect.Type) (params []*huma.Param) {
	for segment := range strings.SplitSeq(path, "/") {
		name := strings.Trim(segment, "{}")
		declares := func(f reflect.StructField) bool { return f.Tag.Get("path") == name }
		if name != segment && !slices.ContainsFunc(reflect.VisibleFields(input), declares) {
			schema := cmp.Or(pathSchemas[name], pathSchemas["id"])
			if name == "month" && takesPeriod(path) {
				schema = periodSchema
			}
			params = append(params, &huma.Param{Name: name, In: "path", Required: true, Schema: schema})
		}
	}
	return params
}

// checkPath notes the faults of a path and goes on, so that one answer also lists those of the query and the body.
func checkPath(params []*huma.Param) func(huma.Context, func(huma.Context)) {
	return func(ctx huma.Context, next func(huma.Context)) {
		var found huma.ValidateResult
		for _, p := range params {
			at := huma.NewPathBuffer(nil, 0)
			at.Push("path." + p.Name)
			huma.Validate(nil, p.Schema, at, huma.ModeWriteToServer, ctx.Param(p.Name), &found)
		}
		req := requestOf(ctx.Context())
		req.huma = ctx
		for _, err := range found.Errors {
			detail, _ := errors.AsType[*huma.ErrorDetail](err) // Validate makes no other kind
			req.pathFaults = append(req.pathFaults, plainFault(detail))
		}
		next(ctx)
	}
}

// Paging is the query of every list.
type Paging struct {
	Cursor string `query:"cursor" maxLength:"1000" doc:"next of the page before"`
	Limit  int    `query:"limit" minimum:"1" maximum:"100" default:"50"`
}

// AcceptLanguage documents the header for a call whose result is translated. Handlers read call.lang.
type AcceptLanguage struct {
	Accept string `header:"Accept-Language" maxLength:"200" doc:"id or en"`
}

var keyParam = &huma.Param{
	Name:   keyHeader,
	In:     "header",
	Schema: &huma.Schema{Type: huma.TypeString, MinLength: new(1), MaxLength: new(maxKey)},
	Description: "Up to 200 printable characters, new for each thing you want done. " +
		"The same request with the same key within a day is done once and answered alike.",
}

const ifMatchDoc = `The ETag you saw, such as "7"; required. Of a list the newest counts; * is refused`

var ifMatchParam = &huma.Param{
	Name:        "If-Match",
	In:          "header",
	Schema:      &huma.Schema{Type: huma.TypeString, Description: ifMatchDoc},
	Description: ifMatchDoc,
}

// firstETag matches the first entry of a list of entity tags (RFC 9110, 5.6.1 and 8.8.3). It takes a
// weak tag like a strong one, because a proxy that compresses an answer makes its tag weak.
var firstETag = regexp.MustCompile(`^[ \t,]*(?:W/)?"([^\x00-\x20"\x7f]*)"[ \t]*(?:,[ \t,]*|$)`)

// ifMatchOf joins the lines of the header, which together are one list.
func ifMatchOf(ctx huma.Context) string {
	var lines []string
	ctx.EachHeader(func(name, value string) {
		if strings.EqualFold(name, ifMatchParam.Name) {
			lines = append(lines, value)
		}
	})
	return strings.TrimSpace(strings.Join(lines, ","))
}

// parseIfMatch returns the highest version in a list: versions only grow, so no other one that the caller
// has seen can be current. It refuses "*", with which a caller could overwrite or sign what nobody has read.
func parseIfMatch(header string) (uint64, error) {
	if header == "" || header == "*" {
		return 0, httpProblem(http.StatusPreconditionRequired, "say which version you saw: send its ETag in If-Match",
			ProblemError{"header.If-Match", "is missing"})
	}
	var versions []uint64
	for tag := firstETag.FindStringSubmatch(header); tag != nil; tag = firstETag.FindStringSubmatch(header) {
		if version, err := strconv.ParseUint(tag[1], 10, 64); err == nil { // any other tag matches nothing
			versions = append(versions, version)
		}
		header = header[len(tag[0]):]
	}
	if header != "" || len(versions) == 0 {
		return 0, fault("header.If-Match", `must be one ETag as this node gave it, such as "7"`)
	}
	return slices.Max(versions), nil
}

// daysOf reads the query parameter "within". It returns 0 if the caller left it out.
func daysOf(text string) (int, error) {
	if text == "" {
		return 0, nil
	}
	n, err := strconv.Atoi(text)
	if err != nil {
		return 0, fault("query.within", "is not a number of days")
	}
	return n, nil
}

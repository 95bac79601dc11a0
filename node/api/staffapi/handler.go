package staffapi

import (
	"cmp"
	"context"
	"fmt"
	"reflect"
	"strings"
	"sync"

	"github.com/danielgtaylor/huma/v2"

	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/office/importexport"
	"serasi/node/office/report"
)

// A call is what a handler knows of its request. It is also the context for the use case.
type call struct {
	context.Context
	*request
	version uint64 // from If-Match, if the route has the option ifMatch
}

// param returns a parameter of the path, which checkPath has accepted.
func (c call) param(name string) string { return c.huma.Param(name) }

// id returns the first parameter of the path: the thing that the call is about.
func (c call) id() string {
	_, rest, _ := strings.Cut(c.route.path, "{")
	name, _, _ := strings.Cut(rest, "}")
	return c.param(name)
}

func (c call) caseID() domain.CaseID           { return domain.CaseID(c.id()) }
func (c call) handoffID() domain.HandoffID     { return domain.HandoffID(c.id()) }
func (c call) importID() importexport.ImportID { return importexport.ImportID(c.id()) }
func (c call) letterID() letter.ID             { return letter.ID(c.id()) }
func (c call) userID() domain.UserID           { return domain.UserID(c.id()) }
func (c call) code() domain.BalaiCode          { return domain.BalaiCode(c.id()) }
func (c call) month() report.Month             { return report.Month(c.id()) }
func (c call) row() care.ID                    { return care.ID(c.param("row")) }

// A handler is the work of a route. It hides its types from the rest of the package, because the compiler
// copies generic code for each type, and huma.Register is large: so there is one copy per input, not per call.
type handler struct {
	input, result reflect.Type
	register      func(huma.API, huma.Operation, untypedHandler)
	run           func(c call, in any) (any, error)
}

type untypedHandler func(ctx context.Context, in any) (*huma.StreamResponse, error)

func register[I any](api huma.API, op huma.Operation, f untypedHandler) {
	huma.Register(api, op, func(ctx context.Context, in *I) (*huma.StreamResponse, error) { return f(ctx, in) })
}

// withParams gives f the query and header parameters that the tags of I describe, and I's Body if it has one.
// huma reads exported fields only, so a struct that I embeds needs an exported name.
func withParams[I, R any](f func(call, I) (R, error)) handler {
	run := func(c call, in any) (any, error) { return f(c, *in.(*I)) }
	return handler{reflect.TypeFor[I](), reflect.TypeFor[R](), register[I], run}
}

// withBody gives f the JSON body. If B is a pointer, the body is optional.
func withBody[B, R any](f func(call, B) (R, error)) handler {
	return withParams(func(c call, in struct{ Body B }) (R, error) { return f(c, in.Body) })
}

// noInput is for a call without a query or a JSON body.
func noInput[R any](f func(call) (R, error)) handler {
	return withParams(func(c call, _ struct{}) (R, error) { return f(c) })
}

// The pass functions make a handler of a use case that needs no glue. Each passes the context, the actor, and
// what its name lists.

func passActor[R any](f func(context.Context, domain.Actor) (R, error)) handler {
	return noInput(func(c call) (R, error) { return f(c, c.by) })
}

func passBody[B, R any](f func(context.Context, domain.Actor, B) (R, error)) handler {
	return withBody(func(c call, b B) (R, error) { return f(c, c.by, b) })
}

func passID[ID ~string, R any](f func(context.Context, domain.Actor, ID) (R, error)) handler {
	return noInput(func(c call) (R, error) { return f(c, c.by, ID(c.id())) })
}

func passIDNoContent[ID ~string](f func(context.Context, domain.Actor, ID) error) handler {
	return noInput(func(c call) (noContent, error) { return done(f(c, c.by, ID(c.id()))) })
}

func passIDBody[ID ~string, B, R any](f func(context.Context, domain.Actor, ID, B) (R, error)) handler {
	return withBody(func(c call, b B) (R, error) { return f(c, c.by, ID(c.id()), b) })
}

func passIDVersion[ID ~string, R any](f func(context.Context, domain.Actor, ID, uint64) (R, error)) handler {
	return noInput(func(c call) (R, error) { return f(c, c.by, ID(c.id()), c.version) })
}

func passIDVersionBody[ID ~string, B, R any](f func(context.Context, domain.Actor, ID, uint64, B) (R, error)) handler {
	return withBody(func(c call, b B) (R, error) { return f(c, c.by, ID(c.id()), c.version, b) })
}

// into copies each field of an input to the field of the same name in a T. The input's type lists what a caller
// may write, so the other fields of T stay zero. A field that T lacks is a panic, which TestEveryCall finds.
func into[T any](input any) (record T) {
	copyFields(reflect.ValueOf(&record).Elem(), reflect.ValueOf(input))
	return record
}

func copyFields(to, from reflect.Value) {
	switch {
	case from.Kind() == to.Kind() && from.CanConvert(to.Type()), from.CanInt() && to.CanInt():
		to.Set(from.Convert(to.Type()))
	case from.Kind() == reflect.Slice:
		to.Set(reflect.MakeSlice(to.Type(), from.Len(), from.Len()))
		for i := range from.Len() {
			copyFields(to.Index(i), from.Index(i))
		}
	default:
		for _, field := range fieldsToCopy(to.Type(), from.Type()) {
			copyFields(to.FieldByIndex(field.to), from.FieldByIndex(field.from))
		}
	}
}

// A fieldPair is the place of one field in two structs.
type fieldPair struct{ to, from []int }

var fieldPairs sync.Map // of both types to []fieldPair, because finding a field by its name is slow

func fieldsToCopy(to, from reflect.Type) []fieldPair {
	if known, isKnown := fieldPairs.Load([2]reflect.Type{to, from}); isKnown {
		return known.([]fieldPair)
	}
	var pairs []fieldPair
	for field := range from.Fields() {
		target, isThere := to.FieldByName(field.Name)
		switch {
		case field.Tag.Get("into") == "-": // the handler passes it on by itself
		case field.Anonymous:
			pairs = append(pairs, fieldPair{from: field.Index})
		case isThere:
			pairs = append(pairs, fieldPair{target.Index, field.Index})
		default:
			panic(fmt.Sprintf("api: %s has no field %s", to, field.Name))
		}
	}
	fieldPairs.Store([2]reflect.Type{to, from}, pairs)
	return pairs
}

// orZero returns an optional body, or its zero value if the caller sent none.
func orZero[T any](body *T) T { return *cmp.Or(body, new(T)) }

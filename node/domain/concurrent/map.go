// Package concurrent has a sync.Map for the fields of types that many packages mention.
//
// A sync.Map is built of generic types. The compiler compiles their 90 functions again in every package that mentions a
// struct with such a field, however indirectly. An interface ends that chain.
package concurrent

import "sync"

// Map has the methods of sync.Map.
type Map interface {
	Load(key any) (value any, found bool)
	Store(key, value any)
	LoadOrStore(key, value any) (actual any, loaded bool)
	LoadAndDelete(key any) (value any, loaded bool)
	CompareAndDelete(key, old any) (deleted bool)
	Delete(key any)
	Range(yield func(key, value any) bool)
}

// NewMap returns an empty Map.
//
//go:noinline
func NewMap() Map { return new(sync.Map) }

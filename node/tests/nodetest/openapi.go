package nodetest

import (
	"encoding/json"
	"sync/atomic"
)

// openAPI is shared by the tests of a process, because a node needs half a second to write it.
// A sync.Once would stop the virtual time of the tests that wait for it.
var openAPI atomic.Pointer[[]byte]

// ReadOpenAPI decodes the OpenAPI document, for a test that goes through all calls.
// The document may be that of another test's node. Balai.Page asks b itself.
func ReadOpenAPI(b *Balai, into any) {
	b.c.T.Helper()
	if openAPI.Load() == nil {
		openAPI.Store(new(b.Page("/api/v1/openapi.json")))
	}
	b.require("read the OpenAPI document", json.Unmarshal(*openAPI.Load(), into))
}

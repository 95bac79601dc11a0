// Package publicrequest handles service requests and complaints from the public, and stores whether the head has
// opened the public port.
//
// The asker has no account, only a code (asker.go). Staff answer a request, open a case from it
// (answer.go), or pass it to another balai, whose news comes back to the same code (pass.go).
//
// The asker may be the very person from whom somebody hides. So no call of an asker searches the
// cases, each works alike whatever staff did with the request, and Service.newsOf alone decides
// what the code shows.
package publicrequest

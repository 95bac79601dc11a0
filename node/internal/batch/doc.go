// Package batch applies one action to many cases.
package batch

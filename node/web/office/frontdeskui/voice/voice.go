// Package voice holds the sounds with which the wall display calls queue numbers. make.sh remakes them.
package voice

import "embed"

// Sounds has one file for each word, such as "nomor.mp3".
//
//go:embed *.mp3
var Sounds embed.FS

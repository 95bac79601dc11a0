// Package formparts renders the questions of an assessment form and reads their answers.
package formparts

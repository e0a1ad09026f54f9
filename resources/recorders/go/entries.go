package raft

import (
	"encoding/json"
	"fmt"
	"hash/fnv"
	"reflect"
	"strconv"
	"strings"
)

// ---- Entries

// flotillaEntries is a slice of your entries.
type flotillaEntries struct {
	reflect.Value
	termPath, commandPath []int // nil: there is no such field
}

func flotillaEntriesOf(slice reflect.Value) flotillaEntries {
	entries := flotillaEntries{Value: slice}
	if slice.Len() == 0 {
		return entries
	}
	fields := flotillaFieldsOf(slice.Index(slice.Len() - 1))
	entries.termPath = fields.find("term", func(f flotillaField) int {
		return flotillaScore(f.isInteger() && f.has("term") && !f.has("snap"), 1+flotillaScore(f.name == "term", 1))
	}).path
	place := len(fields)
	entries.commandPath = fields.find("command", func(f flotillaField) int {
		place--
		kind := f.value.Kind()
		isNumber := kind != reflect.Interface && f.isInteger()
		if kind == reflect.Bool || isNumber && f.has("term", "index", "idx") {
			return 0
		}
		return 1 + place + flotillaScore(f.has("command", "cmd", "data"), len(fields))
	}).path
	return entries
}

func (e flotillaEntries) field(i int, path []int) reflect.Value {
	if path == nil {
		return reflect.Value{}
	}
	value := e.Index(i)
	for _, step := range path {
		if value = flotillaDirect(value); value.Kind() != reflect.Struct || step >= value.NumField() {
			return reflect.Value{}
		}
		value = value.Field(step)
	}
	return value
}

func (e flotillaEntries) term(i int) int64 {
	term, _ := flotillaInteger(e.field(i, e.termPath))
	return term
}

// text returns [[term,"command"],...]. A long command is cut, and still differs from others.
func (e flotillaEntries) text(from int) string {
	var all []string
	for i := from; i < e.Len(); i++ {
		text := flotillaCommand(flotillaDirect(e.field(i, e.commandPath)))
		if len(text) > 60 {
			hash := fnv.New32a()
			_, _ = hash.Write([]byte(text))
			text = strings.ToValidUTF8(text[:48], "") + fmt.Sprintf("..%08x", hash.Sum32())
		}
		all = append(all, "["+strconv.FormatInt(e.term(i), 10)+","+flotillaQuoted(text)+"]")
	}
	return "[" + strings.Join(all, ",") + "]"
}

var flotillaEmptyAsNull = strings.NewReplacer("[]", "null", "{}", "null")

// flotillaCommand returns the same text on all servers: no addresses, and nil for what gob made nil.
func flotillaCommand(command reflect.Value) string {
	switch {
	case !command.IsValid():
		return ""
	case command.Kind() == reflect.String:
		return command.String()
	case command.Kind() == reflect.Slice && command.Type().Elem().Kind() == reflect.Uint8:
		return string(command.Bytes())
	case !command.CanInterface():
		return fmt.Sprint(command)
	case command.CanAddr():
		command = command.Addr() // a copy would read fields that protobuf changes
	}
	text, err := json.Marshal(command.Interface())
	if err != nil {
		return fmt.Sprintf("%+v", command)
	}
	return flotillaEmptyAsNull.Replace(string(text))
}

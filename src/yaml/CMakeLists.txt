add_room(yaml
  SOURCES reading/dialect.cpp document.cpp finding_list.cpp reading/event_reader.cpp reading/fault.cpp go/go_document.cpp go/decoder.cpp go/decoding_order.cpp
          go/number.cpp go/key_order.cpp go/written_value.cpp go/value.cpp go/time.cpp go/duplicate_keys.cpp go/key_index.cpp go/literal_text.cpp reading/read_stream.cpp go/scalar.cpp go/go_string.cpp go/string_rewriting.cpp scalar_edit.cpp block_lines.cpp moved_entry.cpp nested_entries.cpp source_text.cpp text_origin.cpp
          reading/second_mark.cpp reading/tree_builder.cpp reading/plain_reader.cpp
  PUBLIC base
  PRIVATE PkgConfig::libyaml)
